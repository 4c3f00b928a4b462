// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./file-causes.en.js";
import { ko } from "./file-causes.ko.js";

export const messages = catalogue(en, ko);
