// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./programme.en.js";
import { ko } from "./programme.ko.js";

export const messages = catalogue(en, ko);
