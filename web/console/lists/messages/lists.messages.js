// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./lists.en.js";
import { ko } from "./lists.ko.js";

export const messages = catalogue(en, ko);
